namespace FlameEdge.Hosting;

/// <summary>Receives the health reports of a service.</summary>
internal interface IServiceReporter
{
    /// <summary>The service counts as stuck after this long without a heartbeat. Null if there is no watchdog.</summary>
    TimeSpan? Watchdog { get; }

    /// <summary>Reports that the service has started.</summary>
    void Ready();

    /// <summary>Reports that the service is about to stop.</summary>
    void Stopping();

    /// <summary>Sends a heartbeat, which shows that the main loop runs.</summary>
    void Alive();

    /// <summary>Reports the first connection to the broker.</summary>
    /// <param name="isConnected">Returns whether the service is still connected.</param>
    void Connected(Func<bool> isConnected);

    /// <summary>Reports that the service also needs its sensors' broker.</summary>
    /// <param name="isConnected">Returns whether that broker is connected.</param>
    void HasSensorBroker(Func<bool> isConnected) { }

    /// <summary>Reports a readable status line.</summary>
    void Status(string line);
}
