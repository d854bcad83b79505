name: Install the build tools
description: JDK 25, Maven, Node.js, PostgreSQL, PgBouncer and promtool. The runner already has Chrome.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    - shell: bash
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        mvn -B -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        sha512sum --check <<<"$SHA512  apache-maven-$VERSION-bin.tar.gz"
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
    - shell: bash
      run: |
        sudo apt-get -q update
        sudo apt-get -q -y install --no-install-recommends postgresql pgbouncer prometheus
