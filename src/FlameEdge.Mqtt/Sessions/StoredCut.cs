using System.Globalization;
using FlameEdge.State;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>A file with the time at which the present cut began, so that a restart does not forget it. Not thread-safe.</summary>
/// <param name="folder">The folder of the stored requests.</param>
internal sealed class StoredCut(string folder, TimeProvider time)
{
    private readonly string _path = Path.Combine(folder, "cut");
    private bool _isStored;

    /// <summary>Returns how long ago the stored cut began; null if there is none, or if the file is damaged.</summary>
    public TimeSpan? Load()
    {
        try
        {
            var text = File.Exists(_path) ? File.ReadAllText(_path) : null;
            _isStored = DateTimeOffset.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var start);
            return _isStored ? time.GetUtcNow() - start : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Stores a cut that has lasted this long, unless one is stored.</summary>
    public void Begin(TimeSpan length)
    {
        if (_isStored)
        {
            return;
        }

        try
        {
            File.WriteAllText(_path, (time.GetUtcNow() - length).ToString("O", CultureInfo.InvariantCulture));
            _isStored = true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The connection must go on. The agent reports a full disk elsewhere.
        }
    }

    /// <summary>Deletes the file, because the line is back.</summary>
    public void End()
    {
        DurableFile.TryDelete(_path);
        _isStored = false;
    }
}
