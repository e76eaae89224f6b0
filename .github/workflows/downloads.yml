# Builds the download, the installers and the portable archives on every system. Run it by hand, or
# push a tag such as v0.1.0, which also publishes them as a release.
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
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - name: Take the version from the tag
        if: github.ref_type == 'tag'
        shell: bash
        run: echo "MAVEN_ARGS=-Drevision=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - run: mvn -B -ntp -DskipTests package -Pinstaller "-Daddress=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        shell: bash
      - name: Play a lesson with the installed application
        shell: bash
        run: target/installer/${{ matrix.program }} play kill-the-leader --headless --check
      - name: Play a lesson with vitrine.jar
        shell: bash
        run: java -jar target/vitrine/vitrine.jar play kill-the-leader --headless --check
      - uses: actions/upload-artifact@v7
        with:
          name: installer-${{ matrix.name }}
          if-no-files-found: error
          path: |
            target/installer/*.deb
            target/installer/*.dmg
            target/installer/*.msi
      - uses: actions/upload-artifact@v7
        with:
          name: portable-${{ matrix.name }}
          if-no-files-found: error
          path: target/installer/vitrine-portable.*
      # The same on every system.
      - uses: actions/upload-artifact@v7
        if: matrix.name == 'linux-x86-64'
        with:
          name: download
          if-no-files-found: error
          path: target/vitrine-*.zip
  release:
    if: github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: built
      # Both Macs make a file of the same name.
      - name: Name each file after its system
        run: |
          mkdir files
          mv built/download/*.zip files
          for file in built/installer-*/*; do
            folder=${file%/*}
            mv "$file" "files/vitrine-${GITHUB_REF_NAME#v}-${folder#built/installer-}.${file##*.}"
          done
          for file in built/portable-*/*; do
            folder=${file%/*}
            mv "$file" "files/vitrine-${GITHUB_REF_NAME#v}-${folder#built/}.${file#*.}"
          done
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" files/* --repo "$GITHUB_REPOSITORY" --title "Vitrine ${GITHUB_REF_NAME#v}"
          --notes "The installers and the portable archives bring their own Java. vitrine-${GITHUB_REF_NAME#v}.zip runs on every system, and needs Java 25."
