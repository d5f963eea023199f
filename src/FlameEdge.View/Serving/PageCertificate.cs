using System.Security.Cryptography.X509Certificates;
using FlameEdge.Mqtt;

namespace FlameEdge.View.Serving;

/// <summary>The page's TLS certificate. It is reloaded when its files change.</summary>
internal sealed class PageCertificate
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(10);
    private readonly Credentials _files;
    private readonly TextWriter _log;
    private readonly TimeProvider _time;
    private readonly Lock _gate = new();
    private X509Certificate2 _current;
    private string _stamp;
    private long _checkedAt;

    /// <param name="files">Certificate and key.</param>
    /// <param name="log">Gets a line if new files cannot be used.</param>
    /// <exception cref="CredentialsException">The files cannot be used.</exception>
    public PageCertificate(Credentials files, TextWriter log, TimeProvider time)
    {
        _files = files;
        _log = log;
        _time = time;
        // Both files are named, so the certificate is not null.
        (_stamp, _current, _checkedAt) = (files.Stamp(), files.Certificate()!, time.GetTimestamp());
    }

    /// <summary>The certificate for the next connection.</summary>
    public X509Certificate2 Current
    {
        get
        {
            lock (_gate)
            {
                if (_time.GetElapsedTime(_checkedAt) >= s_pause)
                {
                    _checkedAt = _time.GetTimestamp();
                    Renew();
                }

                return _current;
            }
        }
    }

    // While only one of the two files is replaced, certificate and key do not match, and the old certificate stays. The old one is never
    // disposed, because open connections still use it.
    private void Renew()
    {
        if (_files.Stamp() is var stamp && stamp != _stamp)
        {
            _stamp = stamp;
            try
            {
                _current = _files.Certificate()!; // Both files are named, so the certificate is not null.
            }
            catch (CredentialsException error)
            {
                _log.WriteLine($"The dashboard keeps its former certificate: {error.Message}");
            }
        }
    }
}
