# A file per machine, classes by name, features found, no scale.
datasets:
  - { name: machines, devices: [lathe, mill, press, saw], labels: { hall: [north, north, south, south] }, path: '{device}.csv', label: state, standardize: none }
  - { name: test, path: test.csv, label: state, standardize: none }
evaluation: test
