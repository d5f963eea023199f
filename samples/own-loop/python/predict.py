"""predict.py MODEL SCANS scores a learned model on new scans."""

import sys

import flameedge
import seams

net = seams.network()
flameedge.load(net, sys.argv[1])
found = seams.score(net, seams.read(sys.argv[2]))
print(f"dice {found['dice']:.2f} on {found['rows']} new scans")
