# Prints the lines of `apidiff -m -incompatible` that break a documented name: awk -f documented.awk documented.txt REPORT

NR == FNR && /^- / { intended[$0]; next }
NR == FNR && /^[a-z]/ {
  packages[$1]
  for (i = 2; i <= NF; i++) names[$1 "." $i]
}
NR == FNR || $0 in intended { next }

# - package MODULE/DIRECTORY: removed
$2 == "package" {
  for (directory in packages) if ($3 ~ "/" directory ":$") print
  next
}

# - ./DIRECTORY.NAME: CHANGE, where NAME may be Type.Field or (*Type[T]).Method
{
  subject = $2
  gsub(/^\.\/|[(*]/, "", subject)
  split(subject, parts, /[^[:alnum:]_\/]/)
  if ((parts[1] "." parts[2]) in names) print
}
