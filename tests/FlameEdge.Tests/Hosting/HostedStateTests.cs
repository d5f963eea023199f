using FlameEdge.Hosting;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Hosting;

public sealed class HostedStateTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Usual => Path.Combine(_folder["share"], "flameedge", "hall-3");

    private string BesideProgram => Path.Combine(_folder["bin"], "flameedge-state", "hall-3");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_new_service_uses_the_application_data() => Assert.Equal(Usual, FolderWith(_folder["share"]));

    [Fact]
    public void A_service_finds_its_state_after_another_program_has_created_the_application_data()
    {
        Directory.CreateDirectory(FolderWith(applicationData: ""));

        Assert.Equal(BesideProgram, FolderWith(_folder["share"]));
    }

    [Fact]
    public void A_service_with_state_in_both_places_continues_with_the_application_data()
    {
        Directory.CreateDirectory(BesideProgram);
        Directory.CreateDirectory(Usual);

        Assert.Equal(Usual, FolderWith(_folder["share"]));
    }

    private string FolderWith(string applicationData) => HostedState.FolderOf("hall-3", applicationData, _folder["bin"]);
}
