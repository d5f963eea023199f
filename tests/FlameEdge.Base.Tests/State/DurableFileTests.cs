using System.Buffers;
using FlameEdge.State;

namespace FlameEdge.Tests.State;

public class DurableFileTests
{
    [Fact]
    public void A_path_without_a_folder_is_a_file_of_the_working_folder()
    {
        var name = $"durable-{Guid.NewGuid():N}.txt";
        try
        {
            DurableFile.Write(name, new ReadOnlySequence<byte>("first"u8.ToArray()));
            DurableFile.Write(name, new ReadOnlySequence<byte>("second"u8.ToArray()));

            Assert.Equal("second", File.ReadAllText(Path.Combine(Environment.CurrentDirectory, name)));
        }
        finally
        {
            File.Delete(name);
        }
    }
}
