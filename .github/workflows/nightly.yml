# Each night: the sweeps of which a push runs only a part.
name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  sweep:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: all-tests
            command: mvn -B -q verify -Pall
          - name: every-fact-can-fail
            command: mvn -B -q test -Dtest=MutationsTest -Dmutations=all
          - name: on-apache-kafka
            command: mvn -B -q test -Pconformance -Dtest=LessonsOnKafkaTest,WatchKafkaTest
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: SUDO=sudo .ci/install
      - run: ${{ matrix.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.name }}
          path: |
            target/surefire-reports
            target/golden
            target/failures
  pages:
    runs-on: ubuntu-latest
    container: debian:stable
    timeout-minutes: 120
    steps:
      # setup-java checks the signature of the JDK with gnupg.
      - run: >-
          apt-get update && apt-get install -y git gnupg curl libatomic1 chromium firefox-esr poppler-utils
          fonts-dejavu-core libgtk-3-0 libxtst6 libxxf86vm1 libgl1
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: mvn -B -q -DskipTests package && npm ci --prefix src/test/js
      - run: target/vitrine/bin/vitrine export course --html target/site
      - run: node src/test/js/pages.mjs target/site/lessons/*.html
      - run: node src/test/js/other-browsers.mjs firefox target/site/lessons/kill-the-leader.html
      - run: node src/test/js/handouts.mjs
      - run: node src/test/js/handouts.mjs --language de first-record
