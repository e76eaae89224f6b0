# For each push and pull request: the README's test command on every system, and on Linux the checks
# of the source and the slow tests.
name: Verify
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: SUDO=sudo .ci/install
        if: runner.os == 'Linux'
      - run: mvn -B -q verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.os }}
          path: |
            target/surefire-reports
            target/golden
            target/failures
  slow:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: SUDO=sudo .ci/install
      - run: mvn -B -q verify -Pall -Dsweeps=part
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-slow
          path: |
            target/surefire-reports
            target/golden
            target/failures
