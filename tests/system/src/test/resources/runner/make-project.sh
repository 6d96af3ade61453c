#!/bin/bash
# Makes a small project with the real scripts in the working directory, and stand-ins for the programs that they call in ../bin.
#   make-project.sh SOURCES
set -eu

mkdir -p ../bin tests/soak packaging
cp "$1"/{check,quorate} .
cp "$1"/packaging/{jdk.sh,packages.sh,apt-install} packaging
cp -r "$1/tests/runner" tests
echo target/ >.gitignore
for name in a b c; do
    echo "<module>core/$name</module>" >>pom.xml
    mkdir -p core/$name/src/{main,test}/java
    echo "<artifactId>quorate-$name</artifactId>" >core/$name/pom.xml
    echo '@Tag("soak")' >core/$name/src/test/java/${name^}Test.java
    echo "$name compute ${name^}Test" >>tests/soak/shards
done
echo '<artifactId>quorate-a</artifactId>' >>core/b/pom.xml
git init -q
git add .
git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm first

# The file ../SHARD.fails, ../SHARD.skips or ../SHARD.hangs decides how a shard ends.
cat >../bin/mvn <<'END'
#!/bin/bash
[[ $* =~ reportNameSuffix=(.*) ]] || exit 0
shard=${BASH_REMATCH[1]}
echo "$*" >"../$shard.arguments"
if [ -e "../$shard.hangs" ]; then
    echo $$ >"../$shard.pid"
    exec sleep 600
fi
echo "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: $(find .. -maxdepth 1 -name "$shard.skips" | wc -l)"
[ ! -e "../$shard.fails" ]
END
# With one core, the shards run one after the other.
printf '#!/bin/sh\necho 1\n' >../bin/nproc
printf '#!/bin/sh\necho 0\n' >../bin/id
printf '#!/bin/sh\nexit 1\n' >../bin/dpkg-query
printf '#!/bin/sh\necho "apt-get $*"\n' >../bin/apt-get
chmod +x ../bin/*
