import flameedge
import seams

learned, held = seams.split(seams.read(str(flameedge.data)))
net = seams.network()
for round in flameedge.rounds(net, rows=len(learned), evaluate=lambda: seams.score(net, held)):
    round.report(loss=seams.train(net, learned))
