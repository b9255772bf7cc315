# Runs a MariaDB client with ssl-mode=VERIFY_CA: bash verify-ca.sh HOST:PORT CA_FILE COMMAND...
# With a CA, Debian 13's client also checks the host name, which the certificates that MySQL generates lack. So this verifies the
# chain, and pins the certificate. Debian 12's client cannot pin one, and checks only the chain itself.
set -euo pipefail
if [[ $("$3" --no-defaults --help) == *--ssl-fp=* ]]; then
  certificate=$(timeout -v 60 openssl s_client -starttls mysql -connect "$1" -CAfile "$2" -no-CApath -no-CAstore -partial_chain \
    -verify_quiet -verify_return_error </dev/null)
  pin=$(openssl x509 -noout -fingerprint -sha256 <<<"$certificate")
  set -- "$@" "--ssl-fp=${pin#*=}"
fi
exec "${@:3}"
