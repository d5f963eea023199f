using System.Diagnostics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.View.Tests.People;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The page behind real proxies with TLS, with the configurations of docs/view.md.</summary>
[Trait("group", "all")]
public class TlsProxyTests(Chromium chromium)
{
    private const string Nginx = "/usr/sbin/nginx";
    private const string Haproxy = "/usr/sbin/haproxy";
    private const string Host = "view.plant.example";

    [Theory]
    [InlineData("/")]
    [InlineData("/flame/")]
    public async Task People_log_in_and_see_a_new_alarm_and_a_page_without_its_server_says_so(string path)
    {
        Assert.SkipUnless(File.Exists(Nginx), "nginx is missing. Run: ./test setup");
        using var folder = new TemporaryFolder();
        var port = FreePort.Find();
        var address = new Uri($"https://{Host}:{port}{path}");
        await using var page = await LoginPage.StartAsync(url: address.AbsoluteUri);
        await WriteSettingsAsync(folder, address, page.Root.Port);
        using var nginx = Process.Start(Nginx, ["-c", folder["nginx.conf"], "-e", folder["errors"]]);
        try
        {
            await Eventually.HoldsAsync(() => File.Exists(folder["pid"]));
            await using var tab = await chromium.OpenAsync(new("about:blank"));
            await tab.Page.Client.SendAsync("Security.setIgnoreCertificateErrors", new { ignore = true });
            await tab.GoToAsync(address);
            await PeopleTests.LogInAsync(tab, "Anna");
            await tab.UntilAsync("document.body.innerText.includes('No machines yet')");

            await page.PostAsync();
            await tab.UntilAsync("document.querySelector('.card')?.innerText.includes('Oil is too hot')");

            await tab.Page.Client.SendAsync("Network.setBlockedURLs", new { urls = (string[])["*/api/devices"] });
            await tab.Page.ReloadAsync();
            await tab.UntilAsync(
                "document.body.innerText.includes('Waiting for a connection') && !document.getElementById('trouble').hidden"
            );
        }
        finally
        {
            nginx.Kill();
            await nginx.WaitForExitAsync(CancellationToken.None);
        }
    }

    [Fact]
    public async Task A_person_logs_in_on_a_phone_behind_haproxy_and_takes_an_alarm_with_a_tap()
    {
        Assert.SkipUnless(File.Exists(Haproxy), "haproxy is missing. Run: ./test setup");
        using var folder = new TemporaryFolder();
        var address = new Uri($"https://{Host}:{FreePort.Find()}/");
        await using var page = await LoginPage.StartAsync(url: address.AbsoluteUri);
        await WriteCertificateAsync(folder["page.pem"], folder["page.pem.key"]);
        var settings = (await ManualAsync("haproxy"))
            .Replace(":443", $"127.0.0.1:{address.Port}", StringComparison.Ordinal)
            .Replace("/etc/ssl/page.pem", folder["page.pem"], StringComparison.Ordinal)
            .Replace(":8080", $":{page.Root.Port}", StringComparison.Ordinal);
        await File.WriteAllTextAsync(folder["haproxy.cfg"], settings, TestContext.Current.CancellationToken);
        using var haproxy = Process.Start(Haproxy, ["-db", "-f", folder["haproxy.cfg"]]);
        try
        {
            await FreePort.UntilOpenAsync(address.Port, Eventually.Limit, () => haproxy.HasExited);
            await using var tab = await chromium.OpenAsync(new("about:blank"));
            await tab.Page.SetViewportAsync(
                new()
                {
                    Width = 360,
                    Height = 740,
                    IsMobile = true,
                    HasTouch = true,
                }
            );
            await tab.Page.Client.SendAsync("Security.setIgnoreCertificateErrors", new { ignore = true });
            await tab.GoToAsync(address);
            await PeopleTests.LogInAsync(tab, "Anna");
            await page.PostAsync();
            await tab.UntilAsync("document.querySelector('.card').innerText.includes('Oil is too hot')");
            Assert.Equal("360 360", await tab.ReadAsync("`${innerWidth} ${document.documentElement.scrollWidth}`"));

            var taken = await NextMessage.ListenAsync(page.Line, "press-1", LiveKind.Command);
            await tab.PressUntilTakenAsync(() => tab.Page.TapAsync(".card .choices button"));

            Assert.Matches("acknowledge.*Anna|Anna.*acknowledge", await taken);
        }
        finally
        {
            haproxy.Kill();
            await haproxy.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static async Task WriteCertificateAsync(string certificateFile, string keyFile)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest($"CN={Host}", key, HashAlgorithmName.SHA256).CreateSelfSigned(now, now.AddDays(1));
        await File.WriteAllTextAsync(certificateFile, certificate.ExportCertificatePem());
        await File.WriteAllTextAsync(keyFile, key.ExportPkcs8PrivateKeyPem());
    }

    private static async Task<string> ManualAsync(string proxy) =>
        (await File.ReadAllTextAsync(Path.Combine(SharedData.RepositoryRoot, "docs", "view.md"))).Split($"```{proxy}")[1].Split("```")[0];

    private static async Task WriteSettingsAsync(TemporaryFolder folder, Uri address, int pagePort)
    {
        await WriteCertificateAsync(folder["page.pem"], folder["page.key"]);
        var server = (await ManualAsync("nginx"))
            .Replace("listen 443", $"listen 127.0.0.1:{address.Port}", StringComparison.Ordinal)
            .Replace("/etc/ssl/", string.Empty, StringComparison.Ordinal)
            .Replace(":8080", $":{pagePort}", StringComparison.Ordinal)
            .Replace("location /", $"location {address.AbsolutePath}", StringComparison.Ordinal);
        string[] kinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        var paths = string.Concat(kinds.Select(kind => $"{kind}_temp_path {folder[kind]};"));
        await File.WriteAllTextAsync(
            folder["nginx.conf"],
            $"daemon off; master_process off; pid {folder["pid"]}; events {{}} http {{ access_log off; {paths} {server} }}"
        );
    }
}
