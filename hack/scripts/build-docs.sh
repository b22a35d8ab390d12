#!/usr/bin/env bash
# Builds the documentation website with mdBook, and checks its links with lychee. "make docs" runs this script.
#
# The site has the layout of the repository, so that a relative link works both there and on GitHub.
set -euo pipefail
cd -P "$(dirname "$0")/../.."

contents=docs/README.md
# The site includes the Go files that pages link to. The go command ignores directories that start with an underscore.
book=bin/_docs

# shellcheck source=hack/scripts/require.sh
source hack/scripts/require.sh

# check_links ARGUMENT... checks links and anchors. It skips links to other sites.
check_links() {
  lychee --offline --include-fragments --no-progress --no-ignore --mode plain "$@"
}

# summary prints the menu of the site. It has the sections of the contents, and the first link of each list item.
summary() {
  echo "[Overview](index.md)"
  echo "[Contents](docs/index.md)"
  sed -nE -e 's|^## (.*)|\n# \1\n|p' -e 's|^- (\[[^]]+\])\(([^)]+)\).*|- \1(docs/\2)|p' "$contents" |
    sed -e 's|(docs/\.\./|(|' -e 's|README\.md)|index.md)|'
}

require mdbook 0.5.2
require lychee 0.23.0

rm -rf "$book"
mkdir -p "$book/src"
cp hack/book/* "$book"
summary > "$book/src/SUMMARY.md"

mapfile -t pages < <(find README.md CHANGELOG.md CONTRIBUTING.md SECURITY.md docs -name '*.md' | sort)
echo "checking the contents and the links of ${#pages[@]} pages"
status=0
for page in "${pages[@]}"; do
  chapter=${page/%README.md/index.md}
  if ! grep -qF "]($chapter)" "$book/src/SUMMARY.md"; then
    echo "$page is missing from the contents. Add a list item for it to $contents." >&2
    status=1
  fi
  mkdir -p "$(dirname "$book/src/$chapter")"
  sed -E 's|(\]\([^):]*)README\.md|\1index.md|g' "$page" > "$book/src/$chapter"
done
# A website cannot list a directory, so the empty --index-files rejects links to directories.
check_links --index-files '' "${pages[@]}" || status=1
if ((status != 0)); then
  exit "$status"
fi

echo "copying the pictures and files that the pages link to"
# lychee prints URLs, and printf decodes them.
lychee --dump --offline "${pages[@]}" | sed -nE 's|^file://([^#]*).*|\1|p' | sort -u | while read -r url; do
  file=$(printf '%b' "${url//%/\\x}")
  if [[ $file != *.md ]]; then
    install -D -m 644 "$file" "$book/src/${file#"$PWD"/}"
  fi
done

echo "building the site with $(mdbook --version)"
mdbook build "$book"

echo "checking the links of the site"
check_links --extensions html "$book/site"

echo "Built ${#pages[@]} pages with no broken links. Open $book/site/index.html"
