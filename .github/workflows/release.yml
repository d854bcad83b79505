name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  check:
    uses: ./.github/workflows/before-release.yml
  publish:
    needs: check
    environment: release
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the API check builds the last release from the history
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: .ci/run
      - run: .ci/release "${GITHUB_REF_NAME#v}" --publish
        env:
          CASTY_URL: ${{ github.server_url }}/${{ github.repository }}
          CASTY_DEVELOPERS: ${{ vars.CASTY_DEVELOPERS }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
