using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace PressService;

/// <summary>A reading of a press, with the state that it was in. A value that was not measured is null.</summary>
internal sealed record LogEntry(long Id, double? Temperature, double? Vibration, double? Pressure, string State);

/// <summary>A run of the job, with the newest entry that the log had at its start.</summary>
internal sealed record Run(long Id, long NewestEntry);

/// <summary>The plant's database.</summary>
internal sealed class PlantDb(DbContextOptions<PlantDb> options) : DbContext(options)
{
    public DbSet<LogEntry> Log => Set<LogEntry>();

    public DbSet<Run> Runs => Set<Run>();

    /// <summary>Creates the database at the first start, with the simulated log of a press that has sometimes overheated.</summary>
    public static async Task CreateAsync(IServiceProvider services)
    {
        await using var scope = services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<PlantDb>();
        var file = new SqliteConnectionStringBuilder(db.Database.GetConnectionString()).DataSource;
        new FileInfo(file).Directory?.Create();
        if (await db.Database.EnsureCreatedAsync())
        {
            db.Log.AddRange(Simulated());
            await db.SaveChangesAsync();
        }
    }

    /// <summary>Streams the log, oldest first. Without tracking, EF Core keeps no row in memory.</summary>
    public IAsyncEnumerable<LogEntry> ReadLog() => Log.AsNoTracking().OrderBy(entry => entry.Id).AsAsyncEnumerable();

    private static IEnumerable<LogEntry> Simulated()
    {
        var random = new Random(1);
        double Near(double middle, double spread) => Math.Round(middle + (spread * (random.NextDouble() - random.NextDouble())), 1);
        return Enumerable
            .Range(0, 600)
            .Select(row => row % 4 == 0)
            .Select(isHot => new LogEntry(0, Near(isHot ? 80 : 60, 12), Near(2.2, 1), Near(148, 8), isHot ? "overheating" : "normal"));
    }
}
