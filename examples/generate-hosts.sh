#!/bin/sh
# Prints a copy of a manifest for each host in a list. See docs/how-to/lend-hosts.md.
# Commas, semicolons, tabs or spaces can separate the columns. Further columns and lines that start with # are ignored.
# If a line is invalid, it prints no manifest, so that you cannot apply a part of the list by accident.
set -eu
list=${2:?usage: generate-hosts.sh MANIFEST LIST}
MANIFEST=$(cat "$1")
export MANIFEST LC_ALL=C

# Some versions of awk cannot read the zero bytes of UTF-16.
tr '\000' '\001' < "$list" | awk -v RS='\r\n|\r|\n' '
  function report(text) { print text | "cat >&2" }
  function reject(problem) { report("line " line ": " problem); failed = 1 }
  function endsInsideQuotes(text) { return text ~ /[,;\t]"([^"]|"")*$/ && gsub(/"/, "", text) % 2 }
  function isAddress(text) { return tolower(text) ~ "^(" ipv4 "|" ipv6 "|" domain ")$" }
  function hasAddress(text, separator,    parts, i) {
    for (i = split(text, parts, separator); i > 0; i--) if (isAddress(parts[i])) return 1
    return 0
  }
  BEGIN {
    label = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
    octet = "([1-9]?[0-9]|1[0-9][0-9]|2[0-4][0-9]|25[0-5])"
    ipv4 = octet "[.]" octet "[.]" octet "[.]" octet
    ipv6 = "[0-9a-f][0-9a-f][0-9a-f][0-9a-f]:[0-9a-f]*:[0-9a-f:]+"
    domain = "(" label "[.])+[a-z]" label
  }
  /\001/ { line = NR; reject("the list is not in UTF-8: save it as CSV in UTF-8"); exit }
  { sub(/^(\357\273\277)? */, "") }   # a byte order mark
  # A first line such as sep=; names the separator for Excel.
  NR == 1 && tolower($0) ~ /^"?sep=/ {
    line = NR
    if ($0 !~ /^[^=]*=[ ,;\t][ ,;\t"]*$/) reject($0 " does not name a supported separator: save the list with commas, semicolons or tabs")
    next
  }
  {
    line = NR
    # A quoted cell can contain line breaks.
    while (endsInsideQuotes($0) && (getline rest) > 0) {
      if (hasAddress(rest, "[ \"]*[,;\t\"][ \"]*")) report("line " NR " is skipped, because it is inside the quotation marks that line " line " opens: " rest)
      $0 = $0 " " rest
    }
    if (endsInsideQuotes($0)) reject("a cell starts with a quotation mark that is never closed: close or remove it")
    gsub(/"/, "")
    sub(/^ +/, "")
    sub(/ +$/, "")
  }
  /^#/ && hasAddress($0, "[ ,;\t#]+") { report("line " line " is skipped, because it starts with #: " $0) }
  /^#/ || /^[ \t,;]*$/ { next }
  {
    # Spaces separate the columns if nothing else does, or if the first cell would include the address.
    columns = split($0, cell, / *[,;\t] */)
    if (columns == 1 || cell[1] ~ / .*[.:]/) split($0, cell, /[ ,;\t]+/)
    name = tolower(cell[1])
    address = tolower(cell[2])
    if (!isAddress(address))
      reject("the second column must be an IP address or a full DNS name, but is \"" cell[2] "\": correct it, or delete the line if it is a header")
    else if (name !~ "^(" label "[.])*" label "$")
      reject("\"" cell[1] "\" is not a valid name: use the letters a to z, digits and hyphens")
    else if (name in names || address in addresses)
      reject("an earlier line has the name " name " or the address " address ": list each host once")
    names[name] = addresses[address] = 1
    manifest = ENVIRON["MANIFEST"]
    gsub(/host-name/, name, manifest)
    gsub(/host-address/, address, manifest)
    manifests = manifests "---\n" manifest "\n"
    hosts = hosts name " " address "\n"
    count++
  }
  END {
    if (!count && !failed) report("the list has no hosts")
    if (failed || !count) exit 1
    printf "%s", manifests
    report(hosts "Hosts: " count)
  }'
