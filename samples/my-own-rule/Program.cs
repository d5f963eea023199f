using FlameEdge.Cli;
using FlameEdge.Federated.Aggregation.Robust;
using MyOwnRule;

return await FlameEdgeHost.RunAsync(args, roles =>
    roles.AddRobustRule("mid-range", settings => new MidRange(settings.Whole("trim", 0, 1000, usual: 1)))
);
