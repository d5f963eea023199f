namespace FlameEdge.Mqtt.Tests.Security;

public sealed class PemOrderTests
{
    [Fact]
    public void A_key_may_stand_before_its_certificate_in_one_file()
    {
        using var identities = new TestIdentities();
        identities.Issue("alpha");
        var files = identities.FilesOf("alpha");
        File.AppendAllText(files.Key, File.ReadAllText(files.Certificate));

        using var loaded = new Credentials(new() { CertificateFile = files.Key, KeyFile = files.Key }, TimeProvider.System).Certificate();

        Assert.True(loaded is { Subject: "CN=alpha", HasPrivateKey: true });
    }
}
