# shellcheck shell=bash
# write_data FOLDER: the jobs, and the recordings of three machines. A batch has 16 windows.
write_data() {
  local known=ok,unbalance,looseness seed=1000 name phases
  mkdir -p "$1"
  cp samples/canoe-cnn/*.yaml "$1"
  while read -r name phases; do
    LC_ALL=C awk -v seed=$((seed += 1000)) -v phases="$phases" -f samples/canoe-cnn/vibration.awk >"$1/$name.csv"
  done <<LIST
press-earlier 300:$known
lathe-earlier 300:$known
pump-earlier 300:$known
press 800:$known 960:$known,bearing
lathe 1920:$known
pump 1920:$known,bearing
test 200:$known,bearing
LIST
}
