using FlameEdge.Federated.Aggregation.Robust;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PressHost;

var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { Args = args, ContentRootPath = AppContext.BaseDirectory });
builder.Services.AddSingleton<PressLog>();
builder
    .Services.AddFlameEdge(builder.Configuration.GetSection("FlameEdge"))
    .AddBroker()
    .AddController()
    .AddAgent(agent => agent.Name = "hall-3")
    .AddDataset("press-1", services => services.GetRequiredService<PressLog>().ReadFirstAsync)
    .AddDataset("press-2", services => services.GetRequiredService<PressLog>().ReadSecondAsync)
    .AddDataset("press-3", services => services.GetRequiredService<PressLog>().ReadThirdAsync)
    .AddRobustRule("mid-range", settings => new MidRange((float)settings.Number("share", 0, 1, 0.5)));
builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter("FlameEdge"));
await builder.Build().RunAsync();
