#!/bin/bash
# Makes the project of make-project.sh ready for the release 1.2.3, with stand-ins for its build and for the test of its package.
#   make-releasable.sh SOURCES
set -eu

cp "$1/release" .
cp "$1/packaging/version" packaging
echo /dist/ >>.gitignore
echo '  <version>1.2.3</version>' >>pom.xml
echo '## 1.2.3 (2027-01-31)' >CHANGELOG.md
cat >quorate <<'END'
#!/bin/bash
cd "${0%/*}"
mkdir -p dist/lib ops/cli/target/unchecked
touch dist/{Packages,Release} dist/quorate_$(packaging/version)_amd64.{deb,tar.gz} dist/lib/{quorate-cli-1.2.3,sqlite-jdbc-3.4.5.0}.jar
echo '{"metadata": {"component": {"bom-ref": "c", "purl": "c", "name": "quorate-cli", "version": "1.2.3"}},
    "components": [{"bom-ref": "s", "purl": "s", "name": "sqlite-jdbc", "version": "3.4.5.0"}],
    "dependencies": [{"ref": "s", "dependsOn": []}]}' >ops/cli/target/unchecked/bom.json
END
./check --soak
printf '#!/bin/sh\necho "check $*"\n' >check
git config user.name test
git config user.email test@example.org
git config commit.gpgSign false
git config tag.gpgSign false
git add .
git commit -qm ready
