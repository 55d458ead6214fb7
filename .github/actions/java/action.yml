name: java
description: Installs the Java and the Maven that conformance/internal/java/pom.xml requires.

inputs:
  cache:
    description: Set it to maven to keep the downloaded jars for later runs.
    default: ""

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
        cache: ${{ inputs.cache }}
        cache-dependency-path: conformance/internal/java/pom.xml
    # The image has an older Maven, which downloads the newer one.
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -q -B dependency:copy -Dartifact="org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory="$PWD"
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
