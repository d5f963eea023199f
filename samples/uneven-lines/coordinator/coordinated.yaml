# Two aggregators share the gateways. A coordinator measures them, and moves gateways away from a slow one.
job: uneven-lines
seed: 1

topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: hall, replica: 2 }
    - { name: plant }
    - { name: planner, program: coordinator }
  channels:
    - { name: machines, pair: [trainer, hall] }
    - { name: halls, pair: [hall, plant] }
    - { name: plans-machines, pair: [trainer, planner] }
    - { name: plans-halls, pair: [hall, planner] }
    - { name: plans-plant, pair: [plant, planner] }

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
