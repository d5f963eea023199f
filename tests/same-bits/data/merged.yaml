# The test takes rows of several files that are joined.
datasets:
  - { name: machines, devices: [lathe, mill, press, saw], path: '{device}.csv', label: state, standardize: none, rows: { count: 30 } }
  - { name: test, devices: [lathe, mill, press, saw], merge: true, path: '{device}.csv', label: state, standardize: none, rows: { first: 30 } }
evaluation: test
