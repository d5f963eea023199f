# Simulates an accelerometer: awk -v seed=1 -v phases='WINDOWS:STATE,STATE… WINDOWS:STATE,STATE…' -f vibration.awk
# Each window of 128 samples shows one state of its phase.

# The generator of Park and Miller gives the same numbers with every awk.
function uniform(low, high) {
  seed = seed * 48271 % 2147483647
  return low + (high - low) * seed / 2147483647
}

# The shaft's tone grows with an unbalance. Looseness adds harmonics, and a worn bearing adds knocks that ring.
function window(state,    turn, angle, tone, harmonics, ring, since, sample, value) {
  turn = 6.283 / uniform(28, 36)
  angle = uniform(0, 6.283)
  since = int(uniform(0, 23))
  tone = state == "unbalance" ? uniform(1.1, 1.6) : uniform(0.4, 0.8)
  harmonics = state == "looseness" ? uniform(0.3, 0.5) : 0
  ring = state == "bearing" ? uniform(0.9, 1.5) : 0
  for (sample = 0; sample < 128; sample++) {
    angle += turn
    since = (since + 1) % 23
    value = tone * sin(angle) + harmonics * (sin(2 * angle) + sin(3 * angle)) + ring * 0.8 ^ since * cos(2 * since)
    printf "%.2f,%s\n", value + uniform(-0.5, 0.5), state
  }
}

BEGIN {
  print "vibration,state"
  for (phase = 1; phase <= split(phases, all, " "); phase++) {
    count = split(all[phase], words, "[:,]")
    for (made = 0; made < words[1] + 0; made++) {
      window(words[int(uniform(2, count + 1))])
    }
  }
}
