#!/bin/bash
# Makes the project of make-project.sh ready for the release 1.2.3, with stand-ins for its build and for the tests of its packages.
#   make-releasable.sh SOURCES
set -eu

cp "$1/release" .
cp "$1"/packaging/{version,previous-release,index,sbom,sign} packaging
echo /dist/ >>.gitignore
echo '  <version>1.2.3</version>' >>pom.xml
git config user.name test
git config user.email test@example.org
git config commit.gpgSign false
GIT_COMMITTER_DATE=2020-01-01T00:00:00Z git commit -q --allow-empty -m previous
# shellcheck disable=SC2016 # the backquotes are Markdown
printf '## 1.2.3 (2027-01-31)\n\nThe notes.\n## 1.2.2 (2020-01-01)\n\nThis release is the commit `%s`.\n' "$(git rev-parse HEAD)" >CHANGELOG.md
sed -i 's/^a /[gate]\n&/; s/^c /[other]\n&/' tests/soak/shards
cat >packaging/arm64-jdk <<'END'
#!/bin/sh
mkdir "$1"
printf 'IMPLEMENTOR="Debian"\nJAVA_VERSION="25.9"\n' >"$1/release"
echo "$1"
END
chmod +x packaging/arm64-jdk
cat >quorate <<'END'
#!/bin/bash
set -e
cd "${0%/*}"
[[ $3 == *arm64* ]] && arch=arm64 || arch=amd64
version=$(packaging/version)
home=dist/stage/usr/lib/quorate
rm -rf dist
mkdir -p dist/stage/DEBIAN $home/{dist/lib,runtime/lib/server} dist/native ops/cli/target/unchecked
printf 'Package: quorate\nVersion: %s\nArchitecture: %s\nMaintainer: test\nDescription: test\n' "$version" $arch >dist/stage/DEBIAN/control
echo "jvm $arch" >$home/runtime/lib/server/libjvm.so
echo "sqlite $arch" >dist/native/libsqlitejdbc.so
"$JAVA_HOME/bin/jar" cMf $home/dist/lib/sqlite-jdbc-3.4.5.0.jar -C dist native
for jar in quorate-cli-1.2.3; do echo $jar >$home/dist/lib/$jar.jar; done
dpkg-deb --build dist/stage "dist/quorate_${version}_$arch.deb"
touch "dist/quorate_${version}_$arch.tar.gz"
echo '{"metadata": {"component": {"bom-ref": "c", "name": "quorate-cli", "version": "1.2.3"}},
    "components": [{"bom-ref": "s", "name": "sqlite-jdbc", "version": "3.4.5.0", "hashes": [{"alg": "SHA-256", "content": "published"}]}],
    "dependencies": [{"ref": "s", "dependsOn": []}]}' >ops/cli/target/unchecked/bom.json
END
./check --soak
printf '#!/bin/sh\necho "check $*"\n' >check
printf '#!/bin/sh\necho amd64\n' >../bin/dpkg
chmod +x ../bin/dpkg
mkdir -m 700 "$GNUPGHOME"
gpg --quiet --batch --passphrase '' --quick-generate-key test@example.org ed25519 sign
git add .
git commit -qm ready
