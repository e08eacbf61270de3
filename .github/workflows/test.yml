name: test

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      # The cluster tests create namespaces and loop devices, and leave orphans for init to reap.
      options: --privileged --init --volume /dev:/dev
    steps:
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends git ca-certificates
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the linters' exemptions follow renames
          persist-credentials: false
      - run: ./test
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: node-logs
          path: |
            target/test-jobs
            testing/testbed/target/beds
