# The gateways continue from the federated model, each with its own windows. The pump's bearing wears out first, and later that of the press.
job: later
seed: 1

topology:
  roles:
    - { name: site, isDataConsumer: true }
    - { name: directory }
  channels:
    - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
    - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
    - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }

datasets:
  - name: machines
    devices: [press, lathe, pump]
    path: '{device}.csv'
    label: state
    window: { samples: 128, features: samples }
  - { name: test, path: test.csv, label: state, window: { samples: 128, features: samples } }
evaluation: test

model: { kind: onnx, path: first-month/model.onnx }
training: { batchSize: 16 }
canoe:
  classes: [ok, unbalance, looseness, bearing]
  scoreEvery: 1
