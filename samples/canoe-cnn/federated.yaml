# Three gateways learn a 1-D CNN together from raw vibration. None of them has met a worn bearing yet, but the network has an output for it.
job: first-month
seed: 1

topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }

datasets:
  - name: machines
    devices: [press, lathe, pump]
    path: '{device}-earlier.csv'
    label: state
    classes: [ok, unbalance, looseness, bearing]
    window: { samples: 128, features: samples }
    holdOut: 20%

model: { kind: cnn }
training: { learningRate: 0.02, momentum: 0.9, epochs: 2, batchSize: 16 }
rounds: { count: 8 }
