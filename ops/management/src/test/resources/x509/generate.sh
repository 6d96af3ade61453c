#!/bin/sh
# Generates the files of this directory with OpenSSL 3.0, by the commands that Quorate ran before it used Bouncy Castle.
# The keys protect nothing.
set -eu
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# sign KEY SUBJECT SERIAL END_DATE EXTENSIONS ISSUER_OPTION
sign() {
    printf '%s\n' '[ca]' 'default_ca = cluster' '[cluster]' "database = $work/index" "serial = $work/serial" "new_certs_dir = $work" \
        'default_md = sha256' 'policy = any' 'x509_extensions = wanted' '[any]' 'CN = optional' 'OU = optional' 'O = optional' \
        '[wanted]' "$5" >"$work/settings"
    : >"$work/index"
    echo "$3" >"$work/serial"
    openssl req -new -batch -key "$1" -subj "$2" -out "$work/request"
    openssl ca -batch -notext -preserveDN -config "$work/settings" -in "$work/request" -keyfile ca.key "$6" \
        -startdate 20260101120000Z -enddate "$4"
}
identifiers='subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always'

openssl genrsa 4096 >ca.key
sign ca.key '/CN=Proxmox Virtual Environment/OU=ffffffff-ffff-4fff-bfff-ffffffffffff/O=PVE Cluster Manager CA' \
    7FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF 20351230120000Z "$identifiers
basicConstraints = critical,CA:TRUE
keyUsage = critical,keyCertSign,cRLSign" -selfsign >ca.pem

openssl genrsa 2048 >rsa.key
sign rsa.key '/OU=PVE Cluster Node/O=Proxmox Virtual Environment/CN=alpha.example.org' 80 20280101120000Z "basicConstraints = CA:FALSE
extendedKeyUsage = serverAuth
subjectAltName = IP:127.0.0.1,IP:::1,DNS:localhost,IP:2001:db8::1,DNS:alpha,DNS:alpha.example.org
$identifiers" -cert=ca.pem >node.pem

openssl req -x509 -batch -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout - -days 3650 -subj /O=Quorate/CN=alpha \
    -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:alpha >self-signed.pem

# Older releases of Proxmox wrote PKCS#1, and operators install keys of the other kinds.
openssl genrsa -traditional 2048 >pkcs1.key
openssl ecparam -genkey -name secp384r1 >sec1.key
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 >ec.key
openssl genpkey -algorithm ED25519 >ed25519.key
openssl genpkey -algorithm ED448 >ed448.key
openssl genpkey -algorithm RSA-PSS >pss.key
for key in rsa pkcs1 sec1 ec ed25519 ed448 pss; do
    openssl pkey -pubout -in $key.key >$key.pub
done
openssl pkey -in rsa.key -aes128 -passout pass:secret >encrypted.key
openssl pkey -in rsa.key -traditional -aes128 -passout pass:secret >encrypted-pkcs1.key

claim=PVE:root@pam:6B49D200
for signer in '-sha1 -sign rsa.key' '-sha256 -sign rsa.key' '-sha1 -sign pkcs1.key'; do
    # shellcheck disable=SC2086 # several words
    echo "$claim::$(printf %s $claim | openssl dgst $signer | base64 -w 0)"
done >tickets.txt
