name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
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
          fetch-depth: 0 # the tests build the released versions
          persist-credentials: false
      # The run's number gives all parts the same new seed.
      - run: ./test --full --part ${{ matrix.part }}/4 --seed=${{ github.run_number }}000
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: times-${{ matrix.part }}
          path: target/test-times/full
      # The action fails on sockets, which the nodes' directories contain.
      - name: Pack the logs
        if: failure()
        run: find target/test-jobs testing/testbed/target/beds -type f -size -64M -print0 | tar -czf logs.tar.gz --null -T -
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs-${{ matrix.part }}
          path: logs.tar.gz
