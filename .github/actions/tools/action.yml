name: Install the build tools
description: JDK 21 and 25, PostgreSQL, PgBouncer and promtool. The runner already has Maven and Chrome.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: |
          21
          25
        cache: maven
    - shell: bash
      run: |
        sudo apt-get -q update
        sudo apt-get -q -y install --no-install-recommends postgresql pgbouncer prometheus
