#!/bin/bash
# Sourced from the repository's root by the benchmarks that run the search.

# Builds the simulator unless it is current, and prints its class path. SIMULATOR_CLASSPATH names another build.
simulator_classpath() {
    if [ -n "${SIMULATOR_CLASSPATH:-}" ]; then
        echo "$SIMULATOR_CLASSPATH"
        return
    fi
    . .ci/setup
    setup search git=git >&2
    . .ci/fresh-build
    ensure_built testing/simulator >&2
    echo "$PWD/testing/simulator/target/classes:$(cat testing/simulator/target/classpath)"
}
