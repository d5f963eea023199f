namespace FlameEdge.Scenarios.Sensors;

/// <summary>Plays stories at the same time, because each spends most of its time waiting for its agent.</summary>
internal static class SideBySide
{
    /// <summary>Fails with the names of the stories that have failed. Otherwise a missing broker skips the test.</summary>
    public static async Task PlayAsync(params (string Name, Func<Task> Play)[] stories)
    {
        var playing = Array.ConvertAll(stories, static story => (story.Name, End: story.Play()));
        var all = Task.WhenAll(playing.Select(static story => story.End));
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        string[] failures =
        [
            .. from story in playing
            where story.End.Exception?.InnerException is not (null or Xunit.Sdk.SkipException)
            select $"{story.Name}: {story.End.Exception?.InnerException}",
        ];
        Assert.True(failures.Length == 0, string.Join("\n\n", failures));
        await all;
    }
}
