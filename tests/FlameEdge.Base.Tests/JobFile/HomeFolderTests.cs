using FlameEdge.JobFile.Reading;
using FlameEdge.Testing;

namespace FlameEdge.Tests.JobFile;

public class HomeFolderTests
{
    private static readonly string s_home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    [Fact]
    public void A_tilde_is_the_user_s_folder()
    {
        Assert.Equal(Path.Combine(s_home, "data/x.csv"), HomeFolder.Resolve("~/data/x.csv"));
        Assert.Equal(s_home.TrimEnd('/'), HomeFolder.Resolve("~").TrimEnd('/'));
    }

    [Theory]
    [InlineData("")]
    [InlineData("~x/y")]
    [InlineData("a/~/b")]
    [InlineData("/data")]
    public void Any_other_path_stays(string path) => Assert.Equal(path, HomeFolder.Resolve(path));

    [Fact]
    public void A_folder_that_has_this_name_is_meant()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["~"]);

        Assert.Equal("~/x.csv", HomeFolder.Resolve("~/x.csv", folder.Path));
    }

    [Fact]
    public void A_job_may_name_files_there()
    {
        var job = JobTexts.Sound(
            JobTexts.ThreeTiers.Replace(
                "\"d-0\", \"d-1\", \"d-2\", \"d-3\" ],",
                "{ \"name\": \"d-0\", \"path\": \"~/x.csv\" }, \"d-1\", \"d-2\", \"d-3\" ],",
                StringComparison.Ordinal
            )
        );

        Assert.Equal([Path.Combine(s_home, "x.csv")], job.Datasets[new("d-0")].Source!.Paths);
    }
}
