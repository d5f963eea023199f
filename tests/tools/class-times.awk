# Reads the results of xunit from files named PART.GROUP.xml. Prints seconds, group, budget in seconds and name of each class.
BEGIN {
  RS = "<"
  budget["quick"] = 5
  budget["broker"] = 60
  budget["all"] = 180
}

function attribute(name) {
  match($0, " " name "=\"[^\"]*")
  return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
}

/^test / {
  count = split(FILENAME, words, ".")
  group = words[count - 1]
  seconds[group "\t" (budget[group] + 0) "\t" attribute("type")] += attribute("time")
}

END {
  for (class in seconds) {
    printf "%.1f\t%s\n", seconds[class], class
  }
}
