using FlameEdge.Cli;
using SensorCheck;

return await FlameEdgeHost.RunAsync(args, roles => roles.Add("reporter", Reporter.RunAsync).Add("checker", Checker.RunAsync));
