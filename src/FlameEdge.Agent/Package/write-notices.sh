#!/bin/sh
# Writes the licence notices of NuGet packages to standard output: write-notices.sh FOLDER…
# Texts come from the packages. For a package that only names its licence, the folder licenses has the text.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
seen=$(mktemp)
trap 'rm -f "$seen"' EXIT

field() {
  sed -n "s|.*<$1\\( [^>]*\\)\\{0,1\\}>\\(.*\\)</$1>.*|\\2|p" "$nuspec" | head -n 1
}

# Many packages have the same text. It appears once.
quote() {
  sum=$(tr -d '\r' < "$1" | cksum)
  first=$(sed -n "s|^$sum ||p" "$seen")
  if [ -n "$first" ]; then
    printf '\n%s: see %s above.\n' "${1##*/}" "$first"
  else
    echo "$sum $name" >> "$seen"
    printf '\n---- %s ----\n\n' "${1##*/}"
    tr -d '\r' < "$1"
  fi
}

echo 'FlameEdge contains the software below, each part under its own licence.'
for folder in "$@"; do
  nuspec=$(find "$folder" -maxdepth 1 -name '*.nuspec')
  [ -f "$nuspec" ] || { echo "$folder is not a NuGet package: restore the project again" >&2; exit 1; }
  name="$(field id) $(field version)"
  printf '\n\n==== %s ====\n\nAuthors: %s\n%s\n' "$name" "$(field authors)" "$(field copyright)"
  if [ -z "$(find "$folder" -maxdepth 1 -type f -iname 'licen[cs]e*')" ]; then
    licence=$(field license)
    # This package has only a link to its licence.
    [ "$(field id)" != K4os.Compression.LZ4 ] || licence=MIT
    text=$here/licenses/$licence.txt
    [ -f "$text" ] || { echo "$name has no licence text: add $text" >&2; exit 1; }
    quote "$text"
  fi
  find "$folder" -maxdepth 1 -type f \( -iname 'licen[cs]e*' -o -iname '*notice*' \) | sort | while read -r file; do
    quote "$file"
  done
done
