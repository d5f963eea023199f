# Joins lcov files. Prints percentage, covered lines, lines and name of each project and file in the folder `source`.
BEGIN {
  FS = "[:,]"
}

/^SF:/ {
  file = index($0, source) == 4 ? substr($0, 4 + length(source)) : ""
}

/^DA:/ && file != "" {
  hits[file, $2] += $3
}

function add(name, is_covered) {
  lines[name]++
  covered[name] += is_covered
}

END {
  for (line in hits) {
    split(line, place, SUBSEP)
    split(place[1], folders, "/")
    add(place[1], hits[line] > 0)
    add(folders[1], hits[line] > 0)
  }
  for (name in lines) {
    printf "%.1f\t%d\t%d\t%s\n", 100 * covered[name] / lines[name], covered[name], lines[name], name
  }
}
