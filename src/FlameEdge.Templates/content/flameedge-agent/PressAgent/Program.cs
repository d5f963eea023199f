using FlameEdge.Federated.Aggregation.Robust;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PressAgent;

var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { Args = args, ContentRootPath = AppContext.BaseDirectory });
builder
    .Services.AddFlameEdge(builder.Configuration)
    .AddAgent()
    .AddMonitor("presses", monitor => monitor.SilentAfter = "5m")
    .AddRobustRule("mid-range", settings => new MidRange());
await builder.Build().RunAsync();
