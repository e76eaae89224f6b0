# Publishes the course as a static site: English at the root, German in de/. Run it by hand, or push a tag.
name: Pages
on:
  push:
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read
concurrency: pages
jobs:
  export:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: mvn -B -q package -DskipTests "-Daddress=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: target/vitrine/bin/vitrine export course --html target/site --language en
      - run: target/vitrine/bin/vitrine export course --html target/site/de --language de
      - run: npm ci --prefix src/test/js
      - run: node src/test/js/pages.mjs target/site/index.html target/site/lessons/*.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
  publish:
    needs: export
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
