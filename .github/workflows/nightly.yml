name: Nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  night:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the API check builds the latest release from the history
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: cargo install mdbook --locked --version 0.5.2 # for the site
      - run: .ci/nightly
