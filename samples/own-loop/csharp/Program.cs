using FlameEdge.Cli;
using FlameEdge.Models.Loops;
using FlameEdge.Torch;
using Seams;

if (args is ["predict", var model, var path])
{
    using var net = Network.Create();
    new TorchWeights(net).Load(model);
    var scans = Scans.Read(path);
    Console.WriteLine($"dice {Network.Score(net, scans):0.00} on {scans.Count} new scans");
    return 0;
}

return await FlameEdgeHost.RunAsync(args, roles => roles.AddTrainer("seams", site =>
    {
        var net = Network.Create();
        var (learned, held) = Scans.Read(site.Data ?? throw new ArgumentException("The dataset needs a path.", nameof(site))).Split();
        return new OwnTrainer(new TorchWeights(net), rows: learned.Count)
        {
            Train = round => new() { ["loss"] = Network.Train(net, learned, round.Seed) },
            Evaluate = () => new() { ["rows"] = held.Count, ["dice"] = Network.Score(net, held) },
            Close = net.Dispose,
        };
    }));
