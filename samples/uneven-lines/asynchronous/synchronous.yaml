# Each round waits for all eight gateways.
job: uneven-lines
seed: 1

topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: plant }
  channels:
    - { name: uplink, pair: [trainer, plant] }

datasets:
  - name: fans
    devices: [fan-0, fan-1, fan-2, fan-3, fan-4, fan-5, fan-6, fan-7]
    path: ../data/{device}.csv
    label: state
    standardize: pooled
  - { name: test, path: ../data/test.csv, label: state, standardize: { like: fans } }
evaluation: test

model: { kind: mlp, hidden: [64, 64] }
training: { learningRate: 0.1, epochs: 2, batchSize: 32 }
rounds: { count: 12, deadline: 2m }
