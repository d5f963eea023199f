using FlameEdge.Models;

namespace PressHost;

/// <summary>
/// Stands for your own source of rows, such as a database: three presses, each with temperature and vibration, and whether it ran well (0)
/// or its bearing was worn (1).
/// </summary>
internal sealed class PressLog
{
    private const int Rows = 400;

    public Task<Dataset> ReadFirstAsync(CancellationToken cancellationToken) => ReadAsync("press-1", offset: 0.1);

    public Task<Dataset> ReadSecondAsync(CancellationToken cancellationToken) => ReadAsync("press-2", offset: 0.4);

    public Task<Dataset> ReadThirdAsync(CancellationToken cancellationToken) => ReadAsync("press-3", offset: 0.7);

    private static Task<Dataset> ReadAsync(string press, double offset)
    {
        var values = new float[2 * Rows];
        var labels = new int[Rows];
        for (var row = 0; row < Rows; row++)
        {
            // Waves of different length in place of chance: the same rows at each start.
            var isWorn = row % 3 == 0;
            var wave = Math.Sin(row * 0.37 + offset);
            var noise = Math.Sin(row * 12.9898 + offset * 78.233);
            values[2 * row] = (float)(40 + (8 * offset) + (5 * wave) + (isWorn ? 4 : 0));
            values[(2 * row) + 1] = (float)(1 + (0.8 * noise) + (isWorn ? 1.5 : 0));
            labels[row] = isWorn ? 1 : 0;
        }

        return Task.FromResult(new Dataset(press, [2], 2, values, labels));
    }
}
