# Two presses learn to recognise faults from their own sensors. The rows of a third press test the model, and are never learned.
job: telemetry-to-model
seed: 1

topology:
  roles:
    - name: trainer
      isDataConsumer: true
      datasets: [press-1, press-2]
    - name: aggregator
  channels:
    - name: param
      pair: [trainer, aggregator]

# The job only names its datasets. The agent collects their rows as telemetry.json describes.
# 'local' scores a little better here than 'pooled', but each caller of the model must then pass mean and deviation (docs/predict.md).
datasets:
  - { name: press-1, standardize: local }
  - { name: press-2, standardize: local }
  - { name: test, standardize: local }
evaluation: test

model: { kind: mlp, hidden: [32] }
training: { learningRate: 0.1, epochs: 2, batchSize: 32 }
rounds: { count: 20, deadline: 30s }
