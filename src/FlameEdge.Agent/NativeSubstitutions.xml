<!-- Methods of libraries that return a constant in a native program. The publish fails if a library no longer has one. -->
<linker>
  <!-- LiteDB fills a pool with 16 MiB of buffers when it first writes. 1 MiB of them is always resident, and the others cause full
       collections that keep garbage of the start. With buckets of size 0, it allocates a buffer when a value spans two pages. -->
  <assembly fullname="LiteDB">
    <type fullname="LiteDB.BucketHelper">
      <method signature="System.Int32 GetMaxSizeForBucket(System.Int32)" body="stub" value="0" />
    </type>
  </assembly>
</linker>
