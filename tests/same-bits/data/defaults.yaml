# As names, with the default scale.
datasets:
  - { name: machines, devices: [lathe, mill, press, saw], labels: { hall: [north, north, south, south] }, path: '{device}.csv', label: state }
  - { name: test, path: test.csv, label: state }
evaluation: test
