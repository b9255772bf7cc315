"""Certificates and database credentials."""

import re
from datetime import datetime, timedelta, timezone
from pathlib import Path
from urllib.parse import parse_qsl, unquote, urlsplit

from cryptography import x509  # type: ignore[import-not-found]

from .inventory import Cluster, Machine

RENEW_WITHIN = timedelta(days=90)
TICKET_KEY_LIFE = timedelta(days=1)
# The node certificate with which a backup fetches other machines' objects, and where it looks for it.
BACKUP_NAME, BACKUP_DIRECTORY = "teahouse-backup", "/etc/teahouse/node/backup"


def certificates(text: str) -> list[str]:
    """Return the certificates in a PEM file, without its keys."""
    return re.findall(r"-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", text, re.DOTALL)


def installed_file(machine: Machine, name: str) -> str:
    """Return the path of one of the node's credentials on the machine."""
    return f"{machine.current['node'].get('certs')}/{name}"


def trusted(machine: Machine) -> str:
    """Return the CAs that the machine's node trusts now, as a PEM file."""
    return machine.text(installed_file(machine, "ca.crt"))


def node_name(machine: Machine) -> str | None:
    """Return the name in the certificate that the machine's node has now."""
    for text in certificates(machine.text(installed_file(machine, "tls.crt"))):
        extensions = x509.load_pem_x509_certificate(text.encode()).extensions
        names = extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        return str(names.get_values_for_type(x509.UniformResourceIdentifier)[0]).split("/")[-1]
    return None


def cluster_id(authority: str) -> str:
    """Return the ID of the cluster whose CA is in a PEM file."""
    for text in certificates(authority):
        subject = x509.load_pem_x509_certificate(text.encode()).subject
        for name in subject.get_attributes_for_oid(x509.NameOID.ORGANIZATION_NAME):
            return str(name.value)
    return ""


def identities(cluster: Cluster, machine: Machine) -> dict[str, str]:
    """Return the names of a machine's certificates, by role."""
    names = {"node": machine.name, "gateway": machine.gateway, "admin": "operator"}
    return names | {"registry": "registry"} if cluster.hosts_registry(machine) else names


def is_due(file: Path) -> bool:
    """Report whether a certificate is missing or expires soon."""
    if not file.exists():
        return True
    certificate = x509.load_pem_x509_certificate(file.read_bytes())
    end: datetime = getattr(certificate, "not_valid_after_utc", None) or certificate.not_valid_after
    return end.replace(tzinfo=timezone.utc) < datetime.now(timezone.utc) + RENEW_WITHIN


def due(cluster: Cluster) -> list[str]:
    """Return the certificates to issue, as ROLE/NAME."""
    every = {pair for m in cluster.staying for pair in identities(cluster, m).items()}
    if not cluster.single:
        every.add(("node", BACKUP_NAME))
    certs = cluster.keys / "certs"
    return sorted(f"{role}/{name}" for role, name in every if is_due(certs / name / "tls.crt"))


def needs_ticket_key(cluster: Cluster) -> bool:
    """Report whether the newest TLS session ticket key is missing or due for rotation."""
    file = cluster.keys / "tls.tickets"
    if not file.exists():
        return True
    written = datetime.fromtimestamp(file.stat().st_mtime, timezone.utc)
    return written < datetime.now(timezone.utc) - TICKET_KEY_LIFE


def parse_dsn(file: Path) -> dict[str, str]:
    """Return a MySQL DSN's parts, or none if it is not one."""
    lines = file.read_text(encoding="utf-8-sig", errors="replace").splitlines()
    dsn = next((line.strip() for line in lines if line.strip()[:1] not in ("", "#")), "")
    literal = re.fullmatch(r"mysql:(?!//)([^:]*):?(.*)@tcp\((.*)\)(/.*)", dsn)
    try:
        url = urlsplit(f"mysql://{literal[3]}{literal[4]}" if literal else dsn)
        port = url.port or 3306
    except ValueError:
        return {}
    if url.scheme != "mysql" or not url.hostname:
        return {}
    return dict(parse_qsl(url.query)) | {
        "user": literal[1] if literal else unquote(url.username or ""),
        "password": literal[2] if literal else unquote(url.password or ""),
        "host": url.hostname,
        "port": str(port),
        "database": url.path[1:],
    }
