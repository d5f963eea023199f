# For a fleet whose agents declare their own data: each agent with a dataset "log" takes part.
job: presses
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - { name: logs, onBoard: log, standardize: pooled, holdOut: 20% }
model: { kind: softmax }
training: { learningRate: 0.5, epochs: 2 }
rounds: { count: 20 }
