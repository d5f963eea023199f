using System.Threading.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Live;

/// <summary>Reads the keys that a person presses.</summary>
internal static class KeyReader
{
    // A pasted note arrives at once.
    private const int Capacity = 1024;

    /// <summary>Starts reading keys, and continues until the process ends.</summary>
    public static ChannelReader<ConsoleKeyInfo> Start()
    {
        var keys = Queues.DropNewest<ConsoleKeyInfo>(Capacity, "keys");

        // The terminal echoes no key while a read waits. Only a key ends the read, so it needs a background thread.
        new Thread(() => Read(keys.Writer)) { IsBackground = true, Name = "keys" }.Start();
        return keys.Reader;
    }

    private static void Read(ChannelWriter<ConsoleKeyInfo> keys)
    {
        try
        {
            while (true)
            {
                keys.TryWrite(Console.ReadKey(intercept: true));
            }
        }
        catch (Exception exception) when (exception is InvalidOperationException or IOException)
        {
            // The terminal is gone.
        }
    }
}
