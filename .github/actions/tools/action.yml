name: Tools
description: Installs the versions of Java, Maven and Node that the build needs.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: ${{ github.ref_type == 'branch' && 'maven' || '' }} # A release builds without a cache.

    - uses: actions/setup-node@v6
      with:
        node-version: 26

    # The runner's own Maven may be older, and only fetches this one.
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -q dependency:copy -Dartifact="org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >> "$GITHUB_PATH"
