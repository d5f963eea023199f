using FlameEdge;
using FlameEdge.Diagnostics;
using Microsoft.EntityFrameworkCore;
using PressService;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<PlantDb>(db => db.UseSqlite(builder.Configuration.GetConnectionString("Plant")));
builder.Services.AddSingleton<Learner>().AddHostedService(services => services.GetRequiredService<Learner>());

var flame = builder
    .Services.AddFlameEdge(builder.Configuration)
    .AddController()
    .AddAgent()
    .AddClient()
    .AddRows("press-log", label: "State", (services, _) => services.GetRequiredService<PlantDb>().ReadLog(), rows => rows.Ignore.Add("Id"))
    .AddModel(Learner.Job);
if (builder.Configuration["FlameEdge:Mqtt:Broker"] is null)
{
    flame.AddBroker();
}

var app = builder.Build();
await PlantDb.CreateAsync(app.Services);

app.MapPost("/state", (Dictionary<string, object?> reading, CurrentModel model) =>
{
    try
    {
        var found = model.Predict(reading);
        return Results.Ok(new Answer(found.Class, found.Confidence, found.Version));
    }
    catch (ArgumentException wrong)
    {
        return Results.Problem(wrong.Message, statusCode: StatusCodes.Status400BadRequest);
    }
    catch (InvalidOperationException noModel)
    {
        return Results.Problem(noModel.Message, statusCode: StatusCodes.Status503ServiceUnavailable);
    }
});

app.MapPost("/log", async (LogEntry[] entries, PlantDb db, Learner learner, CancellationToken token) =>
{
    if (Array.Exists(entries, entry => string.IsNullOrWhiteSpace(entry?.State)))
    {
        return Results.Problem("Each entry needs a state.", statusCode: StatusCodes.Status400BadRequest);
    }

    db.Log.AddRange(entries.Select(entry => entry with { Id = 0 }));
    await db.SaveChangesAsync(token);
    learner.NoteNewRows();
    return Results.Accepted();
});

app.MapPost("/revert", async (FlameEdgeClient fleet, CancellationToken token) =>
{
    try
    {
        await fleet.ControlAsync(Learner.Job, JobCommand.PreviousModel, token);
        return Results.Accepted();
    }
    catch (FlameEdgeException refusal)
    {
        return Results.Problem(refusal.Message, statusCode: StatusCodes.Status409Conflict);
    }
});

app.MapGet("/model", (CurrentModel model) => new
    {
        model.Version,
        model.Features,
        model.Classes,
    });
app.MapHealthChecks("/health");
await app.RunAsync();
