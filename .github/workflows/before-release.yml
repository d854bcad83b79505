name: Before a release
on:
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/before-release | jq -Rcn '[inputs]')" >>"$GITHUB_OUTPUT"
  check:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the last release is built from the history
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: cargo install mdbook --locked --version 0.5.2 # for the site
        if: matrix.part == 'integrations'
      - run: .ci/before-release "$PART"
        env:
          PART: ${{ matrix.part }}
