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
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the linters' exemptions follow renames
          persist-credentials: false
      - run: ./test
      # The action fails on sockets, which the nodes' directories contain.
      - name: Pack the logs
        if: failure()
        run: find target/test-jobs testing/testbed/target/beds -type f -size -64M -print0 | tar -czf logs.tar.gz --null -T -
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: node-logs
          path: logs.tar.gz
