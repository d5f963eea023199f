# Each press learns from its own sensors while they send, and asks the others for what it lacks.
job: presses

topology:
  roles:
    - { name: site, isDataConsumer: true }
  channels:
    - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
    - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }

datasets:
  - { name: presses, onBoard: "press-*" }

model: { kind: mlp, hidden: [64, 32] }
canoe: { live: true, preset: sensors }
