# Builds the download and the installers on every system. Run it by hand, or push a tag such as v0.1.0.
name: Downloads
on:
  workflow_dispatch:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: linux-x86-64, os: ubuntu-latest, program: vitrine/bin/vitrine }
          - { name: linux-arm64, os: ubuntu-24.04-arm, program: vitrine/bin/vitrine }
          - { name: mac-x86-64, os: macos-15-intel, program: Vitrine.app/Contents/MacOS/Vitrine }
          - { name: mac-arm64, os: macos-latest, program: Vitrine.app/Contents/MacOS/Vitrine }
          - { name: windows-x86-64, os: windows-latest, program: Vitrine/Vitrine.exe }
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Take the version from the tag
        if: github.ref_type == 'tag'
        shell: bash
        run: echo "MAVEN_ARGS=-Drevision=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - run: mvn -B -ntp -DskipTests package -Pinstaller
      - name: Play a lesson with the installed application
        shell: bash
        run: target/installer/${{ matrix.program }} play kill-the-leader --headless --check
      - uses: actions/upload-artifact@v4
        with:
          name: installer-${{ matrix.name }}
          if-no-files-found: error
          path: |
            target/installer/*.deb
            target/installer/*.dmg
            target/installer/*.msi
      # The same on every system.
      - uses: actions/upload-artifact@v4
        if: matrix.name == 'linux-x86-64'
        with:
          name: download
          if-no-files-found: error
          path: target/vitrine-*.zip
