using System.Threading.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Live;

/// <summary>Reads the keys that a person presses.</summary>
internal static class KeyReader
{
    private const int Capacity = 64;

    /// <summary>Keys from now on, until the process ends.</summary>
    public static ChannelReader<ConsoleKeyInfo> Start()
    {
        var keys = Queues.DropNewest<ConsoleKeyInfo>(Capacity, "keys");

        // The terminal repeats no key while a read waits, and nothing but a key ends it.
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
